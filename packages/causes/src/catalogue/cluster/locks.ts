import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage, forceStop, retry, showGuestTasks, showJobs, unlockGuest, when } from '../../repairs/index.ts'
import { hasNo } from '../../settings.ts'

/** Locks of guests, storages and the cluster. */
export const locks: readonly CauseDefinition[] = [
  {
    id: 'guest-locked',
    match: /(?:VM|CT)(?: \d+)? is locked \((?<lock>[\w-]+)\)/,
    isGone: hasNo(/^lock$/),
    en: [
      'the guest is locked',
      'A task has set the lock “{{lock}}”, and is still running or was interrupted.',
      'Wait for that task. If none is running, unlock the guest.',
    ],
    zh: [
      '客户机已锁定',
      '某个任务设置了“{{lock}}”锁，该任务仍在运行或已中断。',
      '请等待该任务完成。如果没有任务在运行，请解锁客户机。',
    ],
    repairs: [unlockGuest],
    examples: ['TASK ERROR: VM is locked (backup)'],
  },
  {
    id: 'guest-busy',
    match: /can't lock file '[^']*\/(?:lock-|pve-config-|pve-migrate-)\d+[^']*' - got timeout/,
    en: [
      'another task is using the guest',
      'That task holds the guest’s lock file. Often it is a shutdown that is still waiting.',
      'Wait for the other task or stop it, then retry. Do not delete the lock file.',
    ],
    zh: [
      '另一个任务正在使用该客户机',
      '该任务持有客户机的锁文件，通常是仍在等待的关机任务。',
      '请等待或停止该任务，然后重试。不要删除锁文件。',
    ],
    repairs: [
      retry,
      when(({ values }) => /(?:stop|shutdown|reset|reboot)$/.test(String(values['taskType'])), forceStop),
      showGuestTasks,
    ],
    examples: ["can't lock file '/var/lock/qemu-server/lock-210.conf' - got timeout"],
  },
  {
    id: 'storage-busy',
    match: [
      /'storage-(?<storage>[^']+)'(?: error|-locked operation)?: got lock (?:request )?timeout/,
      /\/pve-storage-(?<storage>[^']+)' - got timeout/,
    ],
    en: [
      'another task is using the storage',
      '{{storage}} creates or removes only one disk at a time, and the wait for its lock timed out.',
      'Retry when the other tasks are done, and start fewer at once.',
    ],
    zh: [
      '另一个任务正在使用该存储',
      '{{storage}} 一次只能创建或删除一个磁盘，等待其锁时超时。',
      '请在其他任务完成后重试，并减少同时运行的任务。',
    ],
    repairs: [retry],
    examples: [
      "clone failed: cfs-lock 'storage-nas' error: got lock request timeout",
      "can't lock file '/var/lock/pve-manager/pve-storage-tank' - got timeout",
    ],
  },
  {
    id: 'storage-too-slow',
    match: /'storage-[^']+'-locked command timed out|unable to create image: got lock timeout/,
    en: [
      'the storage is too slow',
      'The operation took longer than the minute for which a shared storage may be locked.',
      'Retry under less load. For large qcow2 disks, disable preallocation on the storage or use raw.',
    ],
    zh: [
      '存储速度过慢',
      '操作耗时超过了共享存储允许锁定的一分钟。',
      '请在负载较低时重试。对于较大的 qcow2 磁盘，请禁用存储的预分配或改用 raw。',
    ],
    repairs: [editStorage, retry],
    examples: [
      "unable to create image: 'storage-nas'-locked command timed out - aborting",
      'unable to create image: got lock timeout - aborting command',
    ],
  },
  {
    id: 'cluster-lock-busy',
    match: /cfs[- ]lock '(?<lock>[^']+)'(?: error)?: got lock request timeout/,
    rank: 'symptom',
    en: [
      'a cluster-wide lock is taken',
      'Another change holds {{lock}}, or the cluster network is too slow.',
      'Retry when the other tasks are done, and start fewer at once. If none was running, wait two minutes and check corosync’s links.',
    ],
    zh: [
      '集群级锁被占用',
      '另一项操作持有 {{lock}}，或集群网络过慢。',
      '请等其他任务完成后重试，并减少并发任务。如果没有其他任务，请等待两分钟并检查 corosync 链路。',
    ],
    repairs: [retry],
    examples: ["cfs-lock 'file-corosync_conf' error: got lock request timeout"],
  },
  {
    id: 'backup-already-running',
    match: [/vzdump\.lock' - got timeout/, /vzdump\.lock' \(wait = 0/],
    en: [
      'another backup is still running',
      'A node makes one backup at a time, and the wait timed out.',
      'Stop the other backup if it hangs, or schedule the jobs further apart.',
    ],
    zh: [
      '另一个备份仍在运行',
      '节点一次只执行一个备份，等待已超时。',
      '如果另一个备份已卡住，请将其停止；或拉开各作业的计划时间。',
    ],
    repairs: [showJobs],
    examples: [
      "can't acquire lock '/var/run/vzdump.lock' - got timeout",
      "can't acquire lock '/var/run/vzdump.lock' (wait = 0)",
    ],
  },
  {
    id: 'lock-file-busy',
    match: /can't lock file(?: '[^']*')?(?: - got timeout|$)/,
    rank: 'symptom',
    en: [
      'another task holds a lock',
      'The wait for its lock file timed out.',
      'Retry when the node’s other tasks are done.',
    ],
    zh: ['另一个任务持有锁', '等待其锁文件时超时。', '请在节点的其他任务完成后重试。'],
    repairs: [retry],
    examples: ["can't lock file '/var/lock/pvesr.lck' - got timeout"],
  },
  {
    id: 'lock-directory-missing',
    match: /can't lock file '(?<path>\/(?:var|run)\/[^']+)' - can't open file - No such file/,
    en: [
      'the directory for lock files is missing',
      '{{path}} cannot be created.',
      'Check that /var/lock is a link to /run/lock, then restart PVE’s services or the node.',
    ],
    zh: [
      '锁文件目录不存在',
      '无法创建 {{path}}。',
      '请确认 /var/lock 是指向 /run/lock 的链接，然后重启 PVE 服务或节点。',
    ],
    manual: 'shell',
    examples: ["can't lock file '/var/lock/pve-manager/a' - can't open file - No such file or directory"],
  },
]
