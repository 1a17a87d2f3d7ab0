import { stoppedServiceSeverity } from '@steward/diagnostics/node-services'
import type { Service } from '@steward/pve-format'

export type ServiceState = 'running' | 'dead' | 'failed' | 'off' | 'absent' | 'oneshot' | 'other'

/** PVE lists services that are not installed or are masked beside those that should run (pve-manager: PVE/API2/Services.pm). */
export function serviceState(service: Service, isAlone = false): ServiceState {
  const unit = service['unit-state']
  const active = service['active-state']
  if (service.state === 'running') return 'running'
  if (service.state === 'failed' || active === 'failed') return 'failed'
  if (unit === 'not-found') return 'absent'
  // A oneshot unit stays active after its process has exited.
  if (active === 'active') return 'oneshot'
  if (service.state !== 'dead') return 'other'
  // corosync is enabled on every node, but only starts in a cluster.
  if (isAlone && service.service === 'corosync') return 'off'
  return unit === 'enabled' ? 'dead' : 'off'
}

/** Only a service that the rule would report is coloured. Others, such as ksmtuned, may be stopped on purpose. */
export function serviceTone(service: Service, isAlone: boolean): 'critical' | 'warn' | 'notice' | null {
  const severity = stoppedServiceSeverity(service, isAlone ? 1 : 2)
  return severity === 'warning' ? 'warn' : severity
}
