import type { BackupJobRow, RunRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { startOrConfirm, translateRunMessage, useOfferedRunbooks } from '../../../runs/index.ts'
import { CopyButton, ResultColumn, type ResultLine } from '../../../ui/index.ts'
import { jobOfAll } from './guest-facts.ts'
import { linkToNextRun, type NextRun } from './next-runs.ts'
import { lacksKey, namesOf, sshConfigOf, type CheckedGuest } from './result-guests.ts'

const suggestedUpTo = 3
const actionClass = 'link-action tap whitespace-nowrap'

type Props = { next: readonly NextRun[]; guests?: readonly CheckedGuest[]; jobs?: readonly BackupJobRow[] | undefined }

/** The runbook's own follow-ups, which may be repairs and are never cut, then what new guests usually need. */
export function NextSteps({ next, guests = [], jobs }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const own = next.map((run): ResultLine => {
    const text = translateRunMessage(t, run.title)
    const action = (
      <Link {...linkToNextRun(cluster, run)} className={actionClass}>
        <span className="sr-only">{text}: </span>
        {t(run.ask ? 'run:nextForm' : 'run:nextPlan')}
      </Link>
    )
    return { text, action }
  })
  const suggested = useSuggestions(guests, jobs).slice(0, Math.max(0, suggestedUpTo - own.length))
  return <ResultColumn label={t('run:next')} lines={[...own, ...suggested]} />
}

function useSuggestions(all: readonly CheckedGuest[], jobs: Props['jobs']): ResultLine[] {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const guests = all.filter(({ access }) => access.state === 'running')
  const lines: ResultLine[] = []
  const keyless = guests.filter(({ access }) => lacksKey(access))
  if (keyless.length > 0 && offered.has('guests-ssh-key'))
    lines.push({
      text: t('run:suggestKey'),
      action: (
        <Link
          {...paths.askRun(cluster, { runbook: 'guests-ssh-key', vmid: keyless.map(({ vmid }) => vmid).join(',') })}
          className={actionClass}
        >
          {t('actions:ssh-key')}
        </Link>
      ),
    })
  const unprotected = guests.filter((guest) => jobs && !jobOfAll([guest], jobs))
  if (unprotected.length > 0 && offered.has('backup-job-create'))
    lines.push({
      text: t('run:suggestBackup'),
      small: t('run:suggestBackupWhy', namesOf(unprotected, t)),
      action: (
        <Link {...paths.backups(cluster)} className={actionClass}>
          {t('run:suggestBackupAction')}
        </Link>
      ),
    })
  const manual = guests.filter(({ access, row }) => !access.settings.startsAtBoot && !row?.ha)
  if (manual.length > 0 && offered.has('guest-config')) {
    const runs = manual.map(({ vmid }): RunRequest => ({ runbook: 'guest-config', input: { vmid, onboot: true } }))
    const request: RunRequest = runs.length === 1 && runs[0] ? runs[0] : { runbook: 'many', input: { runs } }
    const label = t('run:suggestBootAction')
    lines.push({
      text: t('run:suggestBoot'),
      small: t('run:suggestBootWhy', { count: manual.length }),
      action: (
        <button type="button" className={actionClass} onClick={() => void startOrConfirm(cluster, request, label)}>
          {label}
        </button>
      ),
    })
  }
  const hosts = sshConfigOf(guests)
  if (hosts.length > 0)
    lines.push({
      text: t('run:suggestNames'),
      small: t('run:suggestNamesWhy', { count: hosts.length }),
      action: <CopyButton text={hosts.join('\n')} link />,
    })
  const [updatable] = guests.filter(
    ({ access }) => access.kind === 'lxc' || (access.agent === 'answers' && !access.setupPage),
  )
  if (updatable && offered.has('guest-update'))
    lines.push({
      text: t('run:suggestUpdates'),
      small: t('run:suggestUpdatesWhy'),
      action: (
        <Link
          {...(guests.length === 1 ? paths.guest(cluster, String(updatable.vmid), 'updates') : paths.updates(cluster))}
          className={actionClass}
        >
          {t('run:suggestUpdatesAction')}
        </Link>
      ),
    })
  return lines
}
