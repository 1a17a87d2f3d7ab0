import type { HarnessCase } from '../harness-rig.ts'

const efidisk0 = 'local-lvm:vm-101-disk-9,efitype=4m,pre-enrolled-keys=1,size=4M'

/** The repairs of single problems. */
export const remedyCases: readonly HarnessCase[] = [
  { runbook: 'journal-access', scenario: 'healthy', input: {} },
  { runbook: 'network-offloading-off', scenario: 'healthy', input: { node: 'ash', card: 'enp2s0' } },
  { runbook: 'network-interface-up', scenario: 'broken-everything', input: { node: 'alpha', name: 'vmbr1' } },
  {
    runbook: 'storage-mount',
    scenario: 'healthy',
    prepare: [{ type: 'storage-unmount', storage: 'local', node: 'ash' }],
    input: { node: 'ash', storage: 'local' },
  },
  { runbook: 'backup-tmpdir', scenario: 'healthy', input: { node: 'ash' } },
  { runbook: 'certificate-renew', scenario: 'healthy', input: { node: 'beech', file: 'pve-ssl.pem' } },
  { runbook: 'certificate-renew', scenario: 'small-firm', input: { node: 'node3', file: 'pveproxy-ssl.pem' } },
  {
    runbook: 'node-start-delay',
    scenario: 'healthy',
    prepare: [{ type: 'guest-set', vmid: 101, state: 'stopped' }],
    input: { node: 'ash', vmids: [101] },
  },
  { runbook: 'guest-repair-network', scenario: 'healthy', input: { vmid: 101, nic: 'net0', replug: true } },
  {
    runbook: 'guest-repair-boot',
    scenario: 'healthy',
    input: { vmid: 101, sataDisk: 'scsi0' },
    refusesTwice: 'config.changed',
  },
  {
    runbook: 'guest-repair-boot',
    scenario: 'healthy',
    prepare: [{ type: 'guest-set', vmid: 101, config: { bios: 'ovmf', efidisk0 } }],
    input: { vmid: 101, disableSecureBoot: true },
    refusesTwice: 'config.changed',
  },
  { runbook: 'guest-own-address', scenario: 'neglected', input: { vmid: 114, other: 113 } },
  {
    runbook: 'guest-secure-boot-certificates',
    scenario: 'healthy',
    prepare: [{ type: 'guest-set', vmid: 101, state: 'stopped', config: { bios: 'ovmf', efidisk0 } }],
    input: { vmid: 101 },
  },
]
