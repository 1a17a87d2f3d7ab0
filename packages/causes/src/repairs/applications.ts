import { applicationNamePattern, composeServicePattern, type InputOf, type Repair } from '@steward/contracts'
import { localizeLabel } from '../text.ts'

/** The names come from labels in the guest, so they may be ones that no run accepts. */
export function restartComposeService(
  vmid: number,
  { project, service }: { project: string; service: string },
): Repair[] {
  if (!applicationNamePattern.test(project) || !composeServicePattern.test(service)) return []
  const input: InputOf<'application-restart'> = { vmid, name: project, service }
  const label = localizeLabel('restart-service', { service })
  return [{ kind: 'plan', label, runbook: 'application-restart', input }]
}
