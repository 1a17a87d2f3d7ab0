import type { ScheduleRow } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { useClusterId, DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Menu, type MenuItem, sanitizeInlineName } from '../../ui/index.ts'

type Command = 'start-now' | 'skip' | 'pause' | 'resume' | 'remove'

/** `onNotice` shows what the row itself cannot, because it is unchanged or gone. */
export function ScheduleMenu({
  schedule,
  onNotice,
}: {
  schedule: ScheduleRow
  onNotice: (text: string | null) => void
}) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const [requested, setRequested] = useState<'start-now' | 'remove' | null>(null)
  const { id, next, paused, mayEdit } = schedule
  const name = translateRunMessage(t, schedule.title)
  const params = { cluster, schedule: String(id) }

  async function send(command: Command): Promise<string | null> {
    if (command === 'remove') {
      const { tokenLeft } = await api.removeSchedule({ params })
      return tokenLeft && t('schedules:tokenLeft', { token: sanitizeInlineName(tokenLeft, 120) })
    }
    if (command === 'pause' || command === 'resume') {
      const reason = (await api.pauseSchedule({ params, body: { paused: command === 'pause' } })).paused?.reason
      return reason ? t('schedules:stillPaused', { reason: translateRunMessage(t, reason) }) : null
    }
    const what = command === 'skip' ? 'cancel' : command
    await api.decideRun({ params: { cluster, run: String(next?.run) }, body: { what } })
    return null
  }
  const submit = useSubmit(async (command: Command) => {
    onNotice(await send(command))
    setRequested(null)
    await invalidate('listSchedules')
  })
  const close = () => {
    setRequested(null)
    submit.forget()
  }

  const rootOnly = mayEdit ? null : t('schedules:rootOnly')
  const whileActive: MenuItem[] = [
    { icon: 'play', label: t('schedules:runNow'), off: rootOnly, onChoose: () => setRequested('start-now') },
    { icon: 'arrow', label: t('schedules:skip'), onChoose: () => submit.run('skip') },
    { icon: 'minus', label: t('schedules:pause'), onChoose: () => submit.run('pause') },
  ]
  const resume: MenuItem = {
    icon: 'play',
    label: t('schedules:resume'),
    off: rootOnly,
    onChoose: () => submit.run('resume'),
  }
  const edit: MenuItem = {
    icon: 'pencil',
    label: t('schedules:edit'),
    off: rootOnly,
    onChoose: () => void navigate(paths.scheduleForm(cluster, { id: String(id) })),
  }
  const remove: MenuItem = { icon: 'x', label: t('schedules:remove'), onChoose: () => setRequested('remove') }
  return (
    <>
      <Menu
        size="small"
        label={t('schedules:menu', { name })}
        groups={() => [{ items: [edit, ...(paused ? [resume] : whileActive)] }, { items: [remove] }]}
      />
      {(requested !== null || submit.error !== null) && (
        <DialogForm
          onClose={close}
          title={name}
          lead={requested ? t(requested === 'remove' ? 'schedules:removeWhy' : 'schedules:runNowWhy') : undefined}
          submit={{ ...submit, run: () => requested && submit.run(requested) }}
          action={requested && t(requested === 'remove' ? 'schedules:remove' : 'schedules:runNow')}
        />
      )}
    </>
  )
}
