import { translationOf } from '@steward/messages'
import type { guidesStuck as english } from '../en/guides-stuck.ts'

export const guidesStuck = translationOf<typeof english>()({
  'end-waiting-shutdown.title': '强制停止客户机',
  'end-waiting-shutdown.steps':
    '如有可能，请等待关机超时。\n否则请停止客户机并覆盖关机任务（PVE 8.2 及以上，不适用于 HA 客户机）。客户机内未保存的数据会丢失。\n$ pvesh create /nodes/NODE/KIND/VMID/status/stop --overrule-shutdown 1\n对于虚拟机，之后请启用 Guest Agent，以便正常关机。',
  'clear-left-over-lock.title': '解锁客户机',
  'clear-left-over-lock.steps':
    '确认客户机所在节点上没有其运行中的任务；如果是 migrate 锁，还需检查目标节点。\n然后在其节点上：\n$ TOOL unlock VMID\n带有 create 或 clone 锁的客户机通常不完整，应将其删除。',
  'remove-half-made-guest.title': '删除并重新创建客户机',
  'remove-half-made-guest.steps':
    '在任务日志中检查原因。\n确认客户机中没有需要的数据。以下命令会删除其磁盘：\n$ TOOL unlock VMID\n$ TOOL destroy VMID\n然后重新创建客户机。',
  'name-lock-holder.title': '查找占用锁文件的进程',
  'name-lock-holder.steps':
    '在 NODE 上以 root 执行：\n$ lslocks | grep LOCKFILE\n没有输出表示没有进程占用锁文件，请重试操作。WRITE 表示占用者，WRITE* 表示正在等待的进程。请使用 ps -fp PID 检查占用者，并正常结束它。\n切勿删除锁文件：否则两个任务可能写入同一磁盘。',
  'end-lock-holder.title': '结束占用锁文件的进程',
  'end-lock-holder.steps': '在 NODE 上以 root 检查进程：\n$ ps -fp PID\n等待它完成，或正常结束它。切勿删除锁文件。',
  'resume-hibernated.title': '恢复运行客户机',
  'resume-hibernated.steps': '启动会恢复保存的内存。\n如需丢弃保存的内存并正常启动：\n$ qm set VMID --delete vmstate',
  'unmount-container.title': '卸载容器',
  'unmount-container.steps': '确认挂载的目录未被使用，然后在其节点上：\n$ pct unmount VMID',
  'free-hung-storage.title': '修复不可用的存储',
  'free-hung-storage.steps':
    '检查存储的服务器和网络。存储恢复可用后，启动会继续。\n不要反复重试：每个阻塞的请求都会占用该节点三个 API 工作进程之一。',
  'make-room-and-resume.title': '释放空间后恢复运行',
  'make-room-and-resume.steps':
    '从存储中删除旧备份、快照和镜像。\n然后恢复运行客户机：\n$ qm resume VMID\n不要重置：目前没有数据丢失。',
  'stop-frozen-guest.title': '停止客户机',
  'stop-frozen-guest.steps':
    '停止操作会先等待再强制终止 QEMU 进程，可能需要约 90 秒：\n$ qm stop VMID\n如果问题再次出现，请检查节点的内存和日志。',
  'reset-ha-error.title': '清除 HA 错误',
  'reset-ha-error.steps':
    '将请求状态设为 disabled，排除原因，然后设为 started：\n$ ha-manager set HAID --state disabled\n$ ha-manager set HAID --state started',
  'resume-paused.title': '恢复运行客户机',
  'resume-paused.steps': '如果不是有意暂停：\n$ qm resume VMID',
})
