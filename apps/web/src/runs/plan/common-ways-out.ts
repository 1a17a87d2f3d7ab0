import { propertiesOf, type RunCheck } from '@steward/contracts'

export type WayOut = NonNullable<RunCheck['waysOut']>[number]

/** The ways out for several guests that have failed the same check. Their plans become one batch. */
export function commonWaysOut(ofEach: readonly (readonly WayOut[])[]): WayOut[] {
  const [first = [], ...others] = ofEach.map((ways) => ways.map(preparationOnly))
  return first.flatMap((way): WayOut[] => {
    const alike = others.flatMap((ways) => ways.find(({ label }) => label.key === way.label.key) ?? [])
    if (alike.length < others.length) return []
    if (alike.every((other) => JSON.stringify(other) === JSON.stringify(way))) return [way]
    if (way.kind !== 'plan') return []
    const runs = [way, ...alike].flatMap((each) =>
      each.kind === 'plan' ? { runbook: each.runbook, input: each.input } : [],
    )
    return [{ ...way, runbook: 'many', input: { runs } }]
  })
}

/** A prepared change is a batch itself, and batches cannot be nested. */
function preparationOnly(way: WayOut): WayOut {
  if (way.kind !== 'steps') return way
  const { first, input } = propertiesOf(way.input)
  const { vmid } = propertiesOf(input)
  if (first === 'shutdown')
    return { kind: 'plan', label: { key: 'way.shutdown' }, runbook: 'guest-power', input: { vmid, action: 'shutdown' } }
  if (first === 'unlock')
    return { kind: 'plan', label: { key: 'way.unlock' }, runbook: 'guest-clear-lock', input: { vmid } }
  return way
}
