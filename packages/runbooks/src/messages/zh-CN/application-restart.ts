import { translationOf } from '@steward/messages'
import type { applicationRestart as english } from '../en/application-restart.ts'

export const applicationRestart = translationOf<typeof english>()({
  'application-restart.title': '重启 {{name}} 的 {{service}}',
  'application-restart.step': '重启 {{service}}，并检查其是否持续运行',
  'application-restart.costs': '{{service}} 在重启期间不可用',
  'application-restart.only': '仅重启 {{service}}，镜像和设置保持不变',
  'application-restart.no-service': '{{name}} 没有服务 {{service}} 的容器',
  'application-restart.steward': 'Steward 不会重启自身的容器。请使用客户机的控制台。',
  'application-restart.not-restarted': 'Docker 未重启 {{service}}',
  'application-restart.starting': '{{service}} 仍在启动',
  'application-restart.unhealthy': '{{service}} 仍不健康。可在“诊断”中查看其日志。',
  'application-restart.restarting': '{{service}} 反复重启。可在“诊断”中查看其日志。',
  'application-restart.exited': '{{service}} 未能持续运行。可在“诊断”中查看其日志。',
})
