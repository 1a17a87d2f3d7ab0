import type { HarnessCase } from '../harness-rig.ts'

/** Settings of guests that are edited in their rows. */
export const settingCases: readonly HarnessCase[] = [
  { runbook: 'guest-config', scenario: 'hung-shutdown', input: { vmid: 105, memory: 3072, reboot: true } },
  { runbook: 'guest-features', scenario: 'home-lab', input: { vmid: 107, fuse: true } },
  {
    runbook: 'guest-folder',
    scenario: 'home-lab',
    input: { vmid: 107, folder: '/srv/media', path: '/media', owners: 'user' },
  },
  { runbook: 'guest-container-device', scenario: 'home-lab', input: { vmid: 107, path: '/dev/net/tun', group: 44 } },
  { runbook: 'guest-disk-options', scenario: 'healthy', input: { vmid: 101, disk: 'scsi0', cache: 'writeback' } },
  {
    runbook: 'guest-system-drive',
    scenario: 'healthy',
    input: { vmid: 101, drive: 'tpm', storage: 'local-lvm' },
    refusesTwice: 'config.changed',
  },
  { runbook: 'guest-pool', scenario: 'home-lab', input: { vmid: 105 } },
  { runbook: 'guest-ha', scenario: 'home-lab', input: { vmid: 105, managed: true } },
]
