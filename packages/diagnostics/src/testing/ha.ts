import type { PveHaRow } from '../engine/rule-input.ts'

export const haServiceRow = (vmid: number, more: Partial<PveHaRow> = {}): PveHaRow => ({
  id: `service:vm:${vmid}`,
  type: 'service',
  sid: `vm:${vmid}`,
  node: 'alder',
  state: 'started',
  crm_state: 'started',
  request_state: 'started',
  ...more,
})
export const haManagerRow = (node: string, status = 'active, watchdog active'): PveHaRow => ({
  id: `lrm:${node}`,
  type: 'lrm',
  node,
  status: `${node} (${status}, Sun Nov 22 16:06:03 2026)`,
})
export const haMasterRow = (node = 'alder', status = 'active'): PveHaRow => ({
  id: 'master',
  type: 'master',
  node,
  status: `${node} (${status}, Sun Nov 22 16:06:03 2026)`,
})
export const haFencingRow = (armed: string): PveHaRow => ({
  id: 'fencing',
  type: 'fencing',
  'armed-state': armed,
  status: `${armed} (CRM watchdog active)`,
})
