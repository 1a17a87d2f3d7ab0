import type { InputOf } from '@steward/contracts'

export type Choices = Omit<InputOf<'node-rebuild'>, 'node'>
export type ChoiceProps = { choices: Choices; onChange: (changed: Choices) => void }

export const toggled = <Item>(list: readonly Item[] | undefined, item: Item, isIn: boolean): Item[] => [
  ...(list ?? []).filter((other) => other !== item),
  ...(isIn ? [item] : []),
]
