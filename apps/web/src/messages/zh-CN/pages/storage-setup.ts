import { translationOf } from '@steward/messages'
import type { storageSetup as english } from '../../en/pages/storage-setup.ts'

export const storageSetup = translationOf<typeof english>()({
  noPlan: '填完必填项后会显示执行计划',
  scan: '扫描',
  'scanNeeds-server': '请先填写服务器',
  'scanNeeds-node': '没有在线的节点',
  scanFound: '从 {{node}} 找到：',
  scanNothing: '未找到任何内容。扫描不使用账户，请直接输入名称。',
  scanNothingNfs: '未找到任何内容。若服务器只支持 NFS 版本 4，请直接输入导出路径并选择该版本。',
  keyGenerate: '生成并下载密钥',
  keyChoose: '选择密钥文件',
  keyDownload: '再次下载',
  keyShownOnce: '请立即保存此密钥。Steward 只在此处显示一次，不保留副本。',
  keyChosen: '密钥 {{fingerprint}}',
  'key-invalid': '此文件不是 Proxmox Backup Server 的密钥',
  'key-passphrase': 'PVE 无法使用带口令的密钥。请用“proxmox-backup-client key change-passphrase --kdf none”移除口令。',
})
