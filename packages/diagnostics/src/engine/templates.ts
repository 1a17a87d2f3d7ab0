import { memoizeByObjectPair } from '@steward/verdicts/memoize'
import { isMissingInput, type RuleInput, type RuleInputs } from './rule-input.ts'

const asClones = memoizeByObjectPair((guests: RuleInput['guests'], configs: RuleInput['guestConfigs']) => {
  const templates = guests.value.filter(({ template }) => template)
  const read = templates.flatMap(({ id }) => {
    const part = configs.read.get(id)
    return part
      ? [[id, { ...part, value: { ...part.value, values: { ...part.value.values, template: '0' } } }] as const]
      : []
  })
  return {
    guests: { ...guests, value: templates.map((row) => ({ ...row, template: false })) },
    guestConfigs: { ...configs, read: new Map(read) },
  }
})

/** Inputs whose only guests are the templates, presented as the stopped guests that their clones start as. */
export function templateInputs(inputs: RuleInputs): RuleInputs | null {
  const { guests, guestConfigs } = inputs
  return isMissingInput(guests) || isMissingInput(guestConfigs)
    ? null
    : { ...inputs, ...asClones(guests, guestConfigs) }
}
