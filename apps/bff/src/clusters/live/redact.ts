import type { FindingRow, Repair } from '@steward/contracts'
import type { ClusterState } from '@steward/cluster-state'
import { mapText } from '@steward/messages'

type Rows = Pick<ClusterState, 'guests' | 'storages'>
/** Removes names of hidden guests and storages from a finding. */
export type Redactor = { readonly key: string; hides(word: string): boolean; finding(row: FindingRow): FindingRow }

/** Parameters that contain a VMID as a number; all other numbers are amounts. */
const idKeys = new Set(['guest', 'other', 'vmid', 'first'])
const placeholder = '…'

/**
 * A finding about a visible guest can name others, as in "same MAC as 105". Hidden VMIDs, guests' names and storages
 * are removed from its texts, unless a visible object has the same name.
 */
export function createRedactor(all: Rows, seen: Rows, nodes: Iterable<string>): Redactor {
  const shown = new Set(nodes)
  for (const { id, name } of seen.guests.values()) shown.add(id).add(name ?? id)
  for (const { storage } of seen.storages.values()) shown.add(storage)
  const hidden = new Set<string>()
  const hide = (word: string) => shown.has(word) || word === '' || hidden.add(word)
  for (const { id, name } of all.guests.values()) if (!seen.guests.has(id)) [id, name ?? id].forEach(hide)
  for (const { id, storage } of all.storages.values()) if (!seen.storages.has(id)) hide(storage)

  // A volume such as "nas:vm-105-disk-0" may contain neither a hidden storage nor a hidden VMID.
  const piece = (text: string) => (hidden.has(text) ? placeholder : text.replaceAll(/\d{3,9}/g, byId))
  const byId = (digits: string) => (hidden.has(digits) ? placeholder : digits)
  const plain = (text: string) => text.replaceAll(/[A-Za-z0-9][A-Za-z0-9_.-]*/g, piece)
  const namesHidden = (repair: Repair): boolean => namesInRepair(repair).some((name) => plain(name) !== name)
  return {
    key: [...hidden].toSorted().join(' '),
    hides: (word) => hidden.has(word),
    finding(row) {
      if (hidden.size === 0) return row
      const params = Object.entries(row.params).map(([key, value]) => [
        key,
        key.startsWith('because')
          ? value
          : typeof value === 'string'
            ? plain(value)
            : idKeys.has(key) && hidden.has(String(value))
              ? placeholder
              : value,
      ])
      return {
        ...row,
        params: Object.fromEntries(params),
        evidence: row.evidence.map((entry) => ({
          ...entry,
          what: plain(entry.what),
          value: plain(entry.value),
          call: plain(entry.call),
        })),
        ...(row.repairs && { repairs: row.repairs.filter((repair) => !namesHidden(repair)) }),
        ...(row.explanation && { explanation: redactExplanation(row.explanation, plain) }),
        snooze: row.snooze && { ...row.snooze, reason: plain(row.snooze.reason) },
        onPurpose: row.onPurpose && { ...row.onPurpose, reason: plain(row.onPurpose.reason) },
      }
    },
  }
}

/** Fields with fixed words, such as "start", or with the guest's own settings. */
const namelessFields = new Set(['action', 'after', 'changes', 'command', 'rule', 'service', 'wanted'])

function namesInInput(value: unknown, field = ''): string[] {
  if (namelessFields.has(field)) return []
  if (Array.isArray(value)) return value.flatMap((item) => namesInInput(item, field))
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, item]) => namesInInput(item, key))
  return typeof value === 'string' || typeof value === 'number' ? [String(value)] : []
}

const namesInRepair = (repair: Repair): string[] =>
  repair.kind === 'page'
    ? (/^(?:guests|storage\/[^/]+)\/([^/?]+)/.exec(repair.path)?.slice(1) ?? [])
    : namesInInput(repair.kind === 'plan' ? repair.input : repair.given)

type Explanation = NonNullable<FindingRow['explanation']>

const redactExplanation = ({ cause, lines, ...rest }: Explanation, plain: (text: string) => string): Explanation => ({
  ...rest,
  lines: lines.map((line) => ({ ...line, text: plain(line.text) })),
  cause: cause && {
    ...cause,
    detail: cause.detail && mapText(cause.detail, plain),
    commands: cause.commands.filter((command) => plain(command) === command),
  },
})
