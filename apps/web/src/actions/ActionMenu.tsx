import type { ComponentProps } from 'react'
import { loadRunStrings, useLocale } from '../messages/index.ts'
import { Menu, type MenuItem, type MenuGroup } from '../ui/index.ts'
import type { Action, ActionTarget } from './action.ts'
import type { ActionPerformer } from './use-perform-action.ts'

type Props = Omit<ComponentProps<typeof Menu>, 'groups' | 'onNear'> & {
  actions: () => readonly Action[]
  perform: ActionPerformer
}

const columns = ['power', 'backup', 'change'] as const

/** The action menu of a guest, node or storage. It is the same wherever it is opened. */
export function ActionMenu({ actions, perform, ...menu }: Props) {
  const { t, locale } = useLocale()
  const toItem = ({
    label,
    target,
    off = null,
    hint,
  }: Partial<Action> & { label: string; target: ActionTarget }): MenuItem =>
    'choices' in target && off === null
      ? { label, items: target.choices.map(toItem) }
      : { label, hint, off, onChoose: () => perform({ label, target }) }
  const buildGroups = (): MenuGroup[] => {
    const groups = Map.groupBy(
      actions().filter(({ searchOnly }) => !searchOnly),
      ({ group }) => group,
    )
    const itemsOf = (group: Action['group']) => (groups.get(group) ?? []).map(toItem)
    return [
      ...columns.map((group) => ({ label: t(`actions:group-${group}`), items: itemsOf(group) })),
      { items: itemsOf('rare') },
    ]
  }
  return <Menu {...menu} groups={buildGroups} onNear={() => void loadRunStrings(locale)} />
}
