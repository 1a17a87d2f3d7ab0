import type { Field, FieldValue, FormContext } from '../form/field-types.ts'

type Values = ReadonlyMap<string, FieldValue>
/** The values that a condition can depend on, by field name, and under `guestKind`. */
type Choices = ReadonlyMap<string, readonly FieldValue[]>

const guestKind = 'guest.kind'

/** Interrupts a condition that reads a value which has not been chosen. */
class MissingValue extends Error {}

function contextWith(values: Values): FormContext {
  const read = (name: string): unknown => {
    if (name === 'form.typed') return objectAt('')
    if (name === 'form.guest') return objectAt('guest.')
    if (!values.has(name)) throw new MissingValue(name)
    return values.get(name)
  }
  const objectAt = (prefix: string) =>
    new Proxy(Object.create(null), { get: (_, key) => read(`${prefix}${String(key)}`) })
  return objectAt('form.')
}

/** The combinations of values with which a field may be shown. One that also depends on the cluster is included. */
function casesShown(field: Field, choices: Choices, values: Values = new Map()): Values[] {
  try {
    return field.shown?.(contextWith(values)) === false ? [] : [values]
  } catch (error) {
    if (!(error instanceof MissingValue)) throw error
    const name = error.message
    const tryValue = (value: FieldValue) => casesShown(field, choices, new Map(values).set(name, value))
    return choices.get(name)?.flatMap(tryValue) ?? [values]
  }
}

/** Says when a form shows a field, as far as that follows from its choices and switches, and the kind of its guest. */
export function describeConditions(field: Field, siblings: ReadonlyMap<string, Field>): string[] {
  const choices = new Map<string, readonly FieldValue[]>([[guestKind, ['qemu', 'lxc']]])
  for (const [name, sibling] of siblings) {
    if (sibling.kind === 'switch') choices.set(name, [true, false])
    if (sibling.kind === 'choice')
      choices.set(
        name,
        sibling.choices.map(({ value }) => value),
      )
  }
  const cases = casesShown(field, choices)
  return [...choices].flatMap(([name, all]) => {
    const allowed = all.filter((value) => cases.some((values) => (values.get(name) ?? value) === value))
    if (allowed.length === 0 || allowed.length === all.length) return []
    if (name === guestKind) return allowed.includes('qemu') ? 'For VMs' : 'For containers'
    return `Use it when \`${name}\` is ${allowed.map((value) => `\`${String(value)}\``).join(' or ')}`
  })
}
