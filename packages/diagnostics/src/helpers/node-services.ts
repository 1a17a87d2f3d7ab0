import type { Severity } from '../engine/define-rule.ts'
import { isMissingInput, type RuleInputs, type Service } from '../engine/rule-input.ts'

/**
 * Whether a systemd service is down unexpectedly. A unit that is not installed, masked or disabled is off on purpose,
 * and one that is starting does not count.
 */
export function isServiceDown(service: Service): boolean {
  const unit = service['unit-state']
  if (unit === undefined) return service.state === 'failed'
  if (!unit.startsWith('enabled')) return false
  return ['failed', 'inactive'].includes(service['active-state'] ?? '') || ['failed', 'dead'].includes(service.state)
}

/** The services that PVE needs. All others are up to the administrator, and syslog has no unit on PVE 9. */
const weights: Readonly<Record<string, Severity>> = {
  'pve-cluster': 'critical',
  corosync: 'critical',
  pvedaemon: 'critical',
  pveproxy: 'critical',
  pvestatd: 'warning',
  pvescheduler: 'warning',
  'pve-ha-crm': 'warning',
  'pve-ha-lrm': 'warning',
  chrony: 'notice',
}

/**
 * The severity of a stopped service; null if it is running or not needed. `members` is the number of nodes in the
 * cluster.
 */
export function stoppedServiceSeverity(service: Service, members: number): Severity | null {
  // A standalone node does not need corosync.
  if (!isServiceDown(service) || (service.service === 'corosync' && members < 2)) return null
  return weights[service.service] ?? null
}

/** A pvestatd that has stopped harms no guest, unlike the storage for which a running one waits. */
export const hasPvestatdStopped = (node: string, pvestatd: RuleInputs['pvestatd']): boolean =>
  !isMissingInput(pvestatd) && pvestatd.value.some((status) => status.node === node && !status.runs)
