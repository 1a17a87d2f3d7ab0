import { propertiesOf, textPropertiesOf, type RunPlan, type RunbookId } from '@steward/contracts'
import { offsetAddress } from '@steward/pve-format'
import { type FormContext, cloneName, nextCloneNumber } from '@steward/runbooks/forms'

export type NewGuest = { name: string; node: string | null; address: string | null; memory: number | null }

const maxCount = 50

/** The guests that the entered values would create, even while other fields are still invalid. */
export function newGuestsOf(
  runbook: RunbookId,
  { typed, guest: source, guests = [] }: Pick<FormContext, 'typed' | 'guest'> & Partial<Pick<FormContext, 'guests'>>,
  planned: unknown = null,
): NewGuest[] {
  const text = (name: string) => {
    const value = typed[name]
    return typeof value === 'string' && value.trim() !== '' ? value.trim() : null
  }
  const name = text('name')
  // A disk may also be imported into an existing VM.
  if (name === null || (runbook === 'disk-import' && source !== null)) return []
  const count = Math.min(maxCount, Math.max(1, Math.floor(Number(text('count'))) || 1))
  // The field is hidden, but keeps its value, once the name is one that no guest has.
  const firstNumber = nextCloneNumber({ name, count }, guests) > 1 ? Number(text('firstNumber')) || 1 : 1
  const first = text('ip') ?? (typed['network'] === 'dhcp' ? null : text('address'))
  const memory = Number(text('memory')) * 1024 ** 2 || (source?.memoryMax ?? null)
  // Only the plan knows which nodes can take spread clones.
  const nodes = textPropertiesOf(propertiesOf(planned).nodes)
  return Array.from({ length: count }, (_, index) => ({
    name: cloneName({ name, count, firstNumber }, index),
    node: typed['spread'] === true ? (nodes[index] ?? null) : (text('target') ?? text('node') ?? source?.node ?? null),
    address: first === null || !/\/\d+$/.test(first) ? null : (offsetAddress(first, index)?.split('/')[0] ?? null),
    // A template never runs.
    memory: runbook === 'template-create' ? null : memory,
  }))
}

/** The names and VMIDs that a plan has chosen for its clones. */
export const plannedClonesOf = ({ steps }: Pick<RunPlan, 'steps'>): { name: string; vmid: string }[] =>
  steps.flatMap(({ title: { key, params } }) =>
    key === 'clone.title-one' ? [{ name: String(params?.['name']), vmid: String(params?.['vmid']) }] : [],
  )
