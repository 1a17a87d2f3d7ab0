import type { GuestNow } from '../../pve-reader.ts'

/** A running VM for tests. */
export const guest: GuestNow = {
  vmid: 101,
  kind: 'qemu',
  node: 'alder',
  name: 'web',
  status: 'running',
  qmp: 'running',
  qemuAnswers: true,
  lock: null,
  template: false,
  uptime: 5000,
  ha: { managed: false, state: null },
  memory: 1,
  tags: '',
}
