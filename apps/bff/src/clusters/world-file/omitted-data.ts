import { isMissingInput, type RuleInputs } from '@steward/diagnostics'

/** Data that neither the overview nor the rules read, so it is never in the file. */
const always = [
  { part: 'storage contents', why: 'backups, ISO images and templates are not read' },
  { part: 'task logs, permissions, firewall, SDN, resource mappings', why: 'not read' },
]

const reasons = {
  'not-read-yet': 'not read yet',
  'no-right': 'permission denied',
  'read-failed': 'could not be read',
  'not-in-this-version': 'not in this version of Proxmox VE',
} as const

/** The inputs that could not be read. PVE's error messages are omitted, because they name nodes and paths. */
export function listOmittedData(inputs: RuleInputs): { part: string; why: string }[] {
  const found = Object.entries(inputs).flatMap(([part, value]) => {
    if (isMissingInput(value)) return [{ part, why: reasons[value.reason] }]
    if (!('missing' in value)) return []
    const counts = new Map<string, number>()
    for (const { reason } of value.missing.values()) counts.set(reasons[reason], (counts.get(reasons[reason]) ?? 0) + 1)
    return [...counts].map(([why, count]) => ({ part, why: `${why} (${count})` }))
  })
  return [...found, ...always]
}
