import type { NodeRow } from '@steward/contracts'
import { useState } from 'react'
import { useFindingsBySubject } from '../../cluster/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import type { Updates } from './use-updates.ts'

export type GuestChoice = 'migrate' | 'shutdown'

/** The nodes that need an update or a reboot, which of them are selected, and what happens to their guests. */
export function useNodeSelection(nodes: readonly NodeRow[], { updates }: Updates) {
  const findings = useFindingsBySubject()
  const mayUpdate = useOfferedRunbooks().has('cluster-update')
  const [choice, setChoice] = useState<GuestChoice>('migrate')
  const [deselected, setDeselected] = useState<readonly string[]>([])
  const updatesOf = (node: NodeRow) => updates.filter((update) => update.nodes.includes(node.name))
  const reboots = (node: NodeRow) =>
    updatesOf(node).some(({ kernel }) => kernel) ||
    findings.node(node).some(({ rule }) => rule === 'node-kernel-not-running')
  const hasWork = (node: NodeRow) => updatesOf(node).length > 0 || reboots(node)
  const selectable = mayUpdate ? nodes.filter(hasWork).map(({ name }) => name) : []
  return {
    choice,
    setChoice,
    updatesOf,
    reboots,
    hasWork,
    selectable,
    selected: selectable.filter((name) => !deselected.includes(name)),
    select: (names: readonly string[], isSelected: boolean) =>
      setDeselected(isSelected ? deselected.filter((name) => !names.includes(name)) : [...deselected, ...names]),
  }
}
export type NodeSelection = ReturnType<typeof useNodeSelection>
