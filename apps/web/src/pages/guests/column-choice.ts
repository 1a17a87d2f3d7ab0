import { useState } from 'react'

/** The columns that users can switch on and off, in their order. */
export const columnNames = ['id', 'address', 'web', 'tags', 'pool', 'cpu', 'memory', 'disk', 'backup'] as const
export type ColumnName = (typeof columnNames)[number]
export type ColumnChoice = { chosen: readonly ColumnName[]; toggle: (name: ColumnName) => void }

const usual: readonly ColumnName[] = ['address', 'web', 'cpu', 'memory', 'backup']
const storageKey = 'steward.guest-columns'

function remembered(): readonly ColumnName[] {
  try {
    const names = localStorage.getItem(storageKey)?.split(',')
    return names ? columnNames.filter((name) => names.includes(name)) : usual
  } catch {
    return usual
  }
}

/** The chosen columns, remembered in this browser. */
export function useColumnChoice(): ColumnChoice {
  const [chosen, setChosen] = useState(remembered)
  const toggle = (name: ColumnName) => {
    const next = columnNames.filter((candidate) => chosen.includes(candidate) !== (candidate === name))
    setChosen(next)
    try {
      localStorage.setItem(storageKey, next.join(','))
    } catch {
      // Without storage, the choice lasts until the page is left.
    }
  }
  return { chosen, toggle }
}

/** The column widths in rem. */
export const columnWidths = {
  pick: 1.875,
  name: 12,
  state: 8,
  node: 6.5,
  id: 5,
  address: 10,
  web: 10.25,
  tags: 8.5,
  pool: 6.5,
  cpu: 6.75,
  memory: 10.75,
  disk: 4.75,
  backup: 5.75,
  acts: 6.5,
}
/** The width of the CPU and memory columns without their meters. */
export const slimWidth = 4.25

export type ColumnLayout = { names: readonly (ColumnName | 'node')[]; isSlim: boolean }

/**
 * The order in which columns are dropped for lack of room. Those that a user has switched on outlast the default ones.
 */
const leastNeededFirst = ['cpu', 'memory', 'node', 'backup', 'web', 'disk', 'pool', 'tags', 'id', 'address'] as const

/** The columns that fit into this width (rem). The meters are the first to go. */
export function fitColumns(requested: ColumnLayout['names'], width: number): ColumnLayout {
  const { pick, name, state, acts } = columnWidths
  const fits = ({ names, isSlim }: ColumnLayout) =>
    names.reduce(
      (sum, candidate) =>
        sum + (isSlim && (candidate === 'cpu' || candidate === 'memory') ? slimWidth : columnWidths[candidate]),
      pick + name + state + acts,
    ) <= width
  let layout: ColumnLayout = { names: requested, isSlim: false }
  if (!fits(layout)) layout = { names: requested, isSlim: true }
  for (const dropped of leastNeededFirst)
    if (!fits(layout)) layout = { names: layout.names.filter((candidate) => candidate !== dropped), isSlim: true }
  return layout
}
