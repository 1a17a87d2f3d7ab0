import { resourceCatalog, uncheckedRequest, type ResourceKind, type ResourceRow } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useState, type ReactNode } from 'react'
import { useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { InlineRun, type useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { startOrConfirm, translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { Menu, sanitizeInlineName } from '../../ui/index.ts'

export type EditableRow = { kind: ResourceKind; row: ResourceRow; editor: ReturnType<typeof useOpenEditor> }

/** A row's most likely verb and its menu, or else the form that replaces the row while it is open. */
export function useRowControls({ kind, row, editor }: EditableRow): { form?: ReactNode; controls?: ReactNode } {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const offered = useOfferedRunbooks()
  const isAdmin = useIsClusterAdmin(cluster)
  const key = `${kind} ${row.id}`
  const name = sanitizeInlineName(row.name, 130)
  const named = (verb: string) => t('guestSettings:verbOf', { verb, label: name })
  const actions = row.actions
    .map((action) => ({ ...action, request: uncheckedRequest(action) }))
    .filter(({ request }) => offered.has(request.runbook))
  const [chosen, setChosen] = useState<(typeof actions)[number] | null>(null)
  const edit = chosen ?? actions.find(({ opensForm }) => opensForm)
  const ownLabel = edit && edit.title.key !== 'resource.verb-edit' ? translateRunMessage(t, edit.title) : null
  if (edit && editor.open === key)
    return {
      form: (
        <InlineRun
          title={ownLabel ? named(ownLabel) : name}
          runbook={edit.request.runbook}
          config={row.settings}
          given={Object.fromEntries(
            Object.entries(edit.input).map(([field, value]) => [
              field,
              typeof value === 'boolean' ? value : String(value),
            ]),
          )}
          label={ownLabel ?? t('guestSettings:apply')}
          onClose={editor.close}
        />
      ),
    }
  const choices = actions.map((action) => {
    const { title, opensForm, request } = action
    const label = translateRunMessage(t, title)
    return {
      label,
      onChoose: () => {
        if (!opensForm) return void startOrConfirm(cluster, request, named(label))
        setChosen(action)
        return editor.setOpen(key)
      },
    }
  })
  const { failedTask } = row
  if (failedTask)
    choices.unshift({ label: t('backups:showLog'), onChoose: () => void navigate(paths.task(cluster, failedTask)) })
  const [verb, ...others] = choices
  if (isAdmin && row.actions.length > 0 && resourceCatalog[kind].hasVersions)
    others.push({
      label: t('resources:versions'),
      onChoose: () => void navigate(paths.versions(cluster, kind, row.id)),
    })
  return {
    controls: (
      <>
        {verb && (
          <button
            type="button"
            data-edit={key}
            className="tap cursor-pointer text-end link-action"
            aria-label={named(verb.label)}
            onClick={verb.onChoose}
          >
            {verb.label}
          </button>
        )}
        {others.length > 0 && <Menu size="small" label={named(t('more'))} groups={() => [{ items: others }]} />}
      </>
    ),
  }
}
