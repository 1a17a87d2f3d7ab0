import { uncheckedRequest, type InputOf } from '@steward/contracts'

export type Choices = Omit<InputOf<'node-rebuild'>, 'node'>
export type ChoiceProps = { choices: Choices; onChange: (changed: Choices) => void }

export const toggled = <Item>(list: readonly Item[] | undefined, item: Item, isIn: boolean): Item[] => [
  ...(list ?? []).filter((other) => other !== item),
  ...(isIn ? [item] : []),
]

/** The choices of an earlier rebuild, without its secrets, which are no longer stored. */
export function rememberedChoices(input: unknown): Choices {
  const request = uncheckedRequest({ runbook: 'node-rebuild', input })
  const {
    lost = [],
    skip = [],
    archives = [],
    storage,
    network = true,
    firewall = true,
  }: Choices = (request.runbook === 'node-rebuild' && request.input) || {}
  return { lost, skip, archives, storage, network, firewall }
}
