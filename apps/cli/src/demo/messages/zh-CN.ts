import { translationOf } from '@steward/messages'
import type { boardStrings as english } from './en.ts'

export const boardStrings = translationOf<typeof english>()({
  name: '我家',
  notice: '演示：点按卡片即可重启。PIN 是 {{pin}}。',
  internet: '上网',
  'internet-help': '先用手机流量，再给 Lena 打电话',
  heating: '灯光和暖气',
  'heating-help': '墙上的开关仍然可以用',
  film: '电影',
  'film-help': '恢复后请重新打开应用',
  photo: '照片',
  'photo-help': '恢复之前，新照片会留在手机上',
  files: '文件',
  'files-help': '一直不恢复就给 Lena 打电话',
  games: '我的世界',
  'games-help': '做完作业后在这里启动',
})
