export const guidesStuck = {
  'end-waiting-shutdown.title': 'Force stop the guest',
  'end-waiting-shutdown.steps':
    'If possible, wait until the shutdown times out.\nOtherwise stop the guest and overrule the shutdown (PVE 8.2 and newer, not for HA guests). Unsaved data in the guest is lost.\n$ pvesh create /nodes/NODE/KIND/VMID/status/stop --overrule-shutdown 1\nFor VMs, then enable the guest agent for clean shutdowns.',
  'clear-left-over-lock.title': 'Unlock the guest',
  'clear-left-over-lock.steps':
    'Make sure that no task is running for the guest on its node, and for a migrate lock also not on the target node.\nThen on its node:\n$ TOOL unlock VMID\nA guest with a create or clone lock is usually incomplete: remove it instead.',
  'remove-half-made-guest.title': 'Remove and recreate the guest',
  'remove-half-made-guest.steps':
    'Check the task log for the cause.\nMake sure that the guest contains no needed data. These commands delete its disks:\n$ TOOL unlock VMID\n$ TOOL destroy VMID\nThen create the guest again.',
  'name-lock-holder.title': 'Find the process that holds the lock file',
  'name-lock-holder.steps':
    'As root on NODE:\n$ lslocks | grep LOCKFILE\nWithout output, no process holds the lock file: retry the action. WRITE marks the holder, WRITE* a process that is waiting. Check the holder with ps -fp PID and end it properly.\nNever delete the lock file: two tasks could then write to the same disk.',
  'end-lock-holder.title': 'End the process that holds the lock file',
  'end-lock-holder.steps':
    'As root on NODE, check the process:\n$ ps -fp PID\nWait until it ends, or end it properly. Never delete the lock file.',
  'resume-hibernated.title': 'Resume the guest',
  'resume-hibernated.steps':
    'Start restores the saved memory.\nTo discard the saved memory and boot normally:\n$ qm set VMID --delete vmstate',
  'unmount-container.title': 'Unmount the container',
  'unmount-container.steps':
    'Make sure that the mounted directory is not in use, then on its node:\n$ pct unmount VMID',
  'free-hung-storage.title': 'Fix the unavailable storage',
  'free-hung-storage.steps':
    'Check the server and the network of the storage. The start continues when it is available again.\nDo not retry repeatedly: each blocked request occupies one of the three API workers of the node.',
  'make-room-and-resume.title': 'Free up space, then resume',
  'make-room-and-resume.steps':
    'Remove old backups, snapshots and images from the storage.\nThen resume the guest:\n$ qm resume VMID\nDo not reset it: no data is lost so far.',
  'stop-frozen-guest.title': 'Stop the guest',
  'stop-frozen-guest.steps':
    'Stop kills the QEMU process after a wait, which can take about 90 seconds:\n$ qm stop VMID\nIf the problem recurs, check the memory and the journal of the node.',
  'reset-ha-error.title': 'Clear HA error',
  'reset-ha-error.steps':
    'Set the request state to disabled, fix the cause, then set it to started:\n$ ha-manager set HAID --state disabled\n$ ha-manager set HAID --state started',
  'resume-paused.title': 'Resume the guest',
  'resume-paused.steps': 'If the guest was not paused intentionally:\n$ qm resume VMID',
} as const
