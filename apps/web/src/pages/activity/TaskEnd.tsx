import type { TaskRow } from '@steward/contracts'
import { capitalize } from '@steward/messages'
import { useTasks } from '../../cluster/index.ts'
import { useLocale } from '../../messages/index.ts'
import { Evidence, Remedy, RepairButtons, RuledOut, useTaskExplanation } from '../../repairs/index.ts'
import { Loading, Section, UntrustedText } from '../../ui/index.ts'

const headline = 'max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]'
const lead = 'max-w-[68ch] pt-2 text-sm wrap-anywhere text-ink-2'

/** Why a task has failed. Without its log, and for warnings, there is only PVE's exit message. */
export function TaskEnd({ task, name, isAway }: { task: TaskRow; name: string; isAway: boolean }) {
  const { t, locale } = useLocale()
  const hasFailed = task.exit !== null && task.state !== 'ok' && task.state !== 'warnings'
  const { data, isLoading } = useTaskExplanation(hasFailed && !isAway ? task.id : null)
  const hasWorkedSince = useTasks().rows.some(
    ({ type, subject, node, state, startedAt }) =>
      type === task.type &&
      subject === task.subject &&
      node === task.node &&
      state === 'ok' &&
      startedAt > task.startedAt,
  )
  if (task.exit === null || task.exit === 'OK') return null
  if (isLoading) return <Loading rows={6} />
  if (!data)
    return (
      <Section label={t('activity:said')}>
        <p className={headline}>
          <UntrustedText text={task.exit} max={1000} />
        </p>
        <p className={lead}>{t(hasFailed ? 'causes:logUnread' : 'activity:exit-warnings')}</p>
      </Section>
    )
  const { cause, lines, repairs, ruledOut } = data
  return (
    <>
      <Section label={t('causes:cause')}>
        <p className={headline}>{cause ? capitalize(cause.title[locale]) : t('causes:unknown')}</p>
        {cause?.detail && <p className={lead}>{cause.detail[locale]}</p>}
      </Section>
      <Evidence lines={lines.length > 0 ? lines : [{ text: task.exit }]} source={null} />
      <RuledOut ruledOut={ruledOut} />
      <Remedy cause={cause}>
        {hasWorkedSince ? (
          <p className="text-ink-3">{t('causes:workedSince')}</p>
        ) : (
          <RepairButtons repairs={repairs} name={name} variant="primary" />
        )}
      </Remedy>
    </>
  )
}
