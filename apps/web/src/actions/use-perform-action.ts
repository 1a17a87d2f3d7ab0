import { useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { useClusterId } from '../cluster/index.ts'
import { confirmRun, openFormDialog, startOrConfirm } from '../runs/index.ts'
import type { ActionTarget } from './action.ts'

export type ActionPerformer = (action: { label: string; target: ActionTarget }) => void

/** Performs an action. `busy` is the label of the action whose plan is being loaded. */
export function usePerformAction(): { perform: ActionPerformer; busy: string | null } {
  const cluster = useClusterId()
  const router = useRouter()
  const [busy, setBusy] = useState<string | null>(null)
  const start = async (label: string, { start: runRequest }: Extract<ActionTarget, { start: unknown }>) => {
    setBusy(label)
    await startOrConfirm(cluster, runRequest, label)
    setBusy(null)
  }
  const perform: ActionPerformer = ({ label, target }) => {
    if ('link' in target) void router.navigate(target.link)
    else if ('url' in target) window.open(target.url, '_blank', 'noreferrer')
    else if ('confirm' in target) confirmRun(cluster, target.confirm, label)
    else if ('dialog' in target) openFormDialog(cluster, target.dialog, label)
    else if ('start' in target && busy === null) void start(label, target)
  }
  return { perform, busy }
}
