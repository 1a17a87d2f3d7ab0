import { traitsOf, textPropertiesOf, type RunReply } from '@steward/contracts'
import { useClusterId, useGuests, useNodes, useStorages } from '../../../cluster/index.ts'
import { readSubmittedForm, storeUnsavedInput } from '../../../forms/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { runLabel, translateRunMessage, useRunNavItem } from '../../../runs/index.ts'
import { buttonClass, ButtonLink, sanitizeInlineName } from '../../../ui/index.ts'
import { FailureRepair } from './FailureRepair.tsx'
import { FinishButton } from './FinishButton.tsx'
import { linkToNextRun, type NextRun } from './next-runs.ts'
import type { ResultGuest } from './result-guests.ts'
import { settingsTabOf } from './settings-tab.ts'
import { runParts } from '../parts/run-parts.tsx'

type Props = { run: RunReply; guests: readonly ResultGuest[]; next: NextRun | undefined }

/** Beside the headline of a finished run: the most likely next action, and the way back to its subject. */
export function ResultActions({ run, guests, next }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { continuedBy, unfinished } = run.result
  const installing = guests.find(({ row, access }) => row && access?.installer && access.state === 'running')
  const setupUrl = guests[0]?.access?.setupPage?.url
  // Doing the same again, or reverting it, is possible but not expected.
  const isOptional =
    next?.runbook === run.runbook || next?.title.key === 'clone.more' || runParts[run.runbook]?.isNextOptional
  return (
    <div className="flex flex-wrap gap-2 sm:max-w-72 sm:justify-end lg:max-w-120">
      {continuedBy !== null && (
        <ButtonLink variant="primary" {...paths.run(cluster, continuedBy)}>
          {t('run:continuedBy', { id: runLabel(continuedBy) })}
        </ButtonLink>
      )}
      {setupUrl && (
        <a href={setupUrl} target="_blank" rel="noreferrer noopener" className={buttonClass({ variant: 'primary' })}>
          {t('run:openPage')}
        </a>
      )}
      {installing && (
        <ButtonLink variant="primary" {...paths.console(cluster, String(installing.vmid))}>
          {t('run:openInstaller')}
        </ButtonLink>
      )}
      {next && (
        <ButtonLink wrap variant={isOptional || installing ? 'plain' : 'primary'} {...linkToNextRun(cluster, next)}>
          {translateRunMessage(t, next.title)}
        </ButtonLink>
      )}
      {continuedBy === null && <FailureRepair run={run} />}
      <FinishButton run={run} isPrimary={unfinished.length > 0 && run.state !== 'cancelled'} />
      {(run.state === 'failed' || run.state === 'undone') && continuedBy === null && <EditValuesLink run={run} />}
      {traitsOf(run.runbook).result === 'recovered-guest' && <StrandedGuestsLink />}
      <SubjectLink run={run} />
    </div>
  )
}

function EditValuesLink({ run: { id, runbook } }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const form = readSubmittedForm(cluster, id)
  if (!form) return null
  return (
    <ButtonLink
      {...paths.askRun(cluster, { runbook, ...form.search })}
      onClick={() => storeUnsavedInput(form.key, { draft: null, typed: form.typed })}
    >
      {t('run:editValues')}
    </ButtonLink>
  )
}

/** After one guest of an offline node was recovered, the others are next. */
function StrandedGuestsLink() {
  const t = useT()
  const cluster = useClusterId()
  const guests = useGuests().rows
  const offline = useNodes().rows.find(
    ({ name, state }) => state === 'offline' && guests.some(({ node }) => node === name),
  )
  if (!offline) return null
  return (
    <ButtonLink wrap {...paths.node(cluster, offline.name)}>
      {t('run:otherGuests', { node: sanitizeInlineName(offline.name) })}
    </ButtonLink>
  )
}

function SubjectLink({ run: { subject, input, runbook } }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const place = useRunNavItem()
  const nodes = useNodes().rows
  const storages = useStorages().rows
  const { node, storage = subject.id, volid } = textPropertiesOf(input)
  const open = (name: string) => t('run:openSubject', { name: sanitizeInlineName(name) })
  const { leadsToUsage } = runParts[runbook] ?? {}
  const storageId = volid?.split(':')[0] ?? storage
  const row = storages.find((other) => other.storage === storageId && (node === undefined || other.node === node))
  const settings = place.key !== 'runs' && settingsTabOf(cluster, { runbook, subject })
  if (settings)
    return <ButtonLink {...settings.link}>{t('run:goTo', { place: t(`shell:tab-${settings.tab}`) })}</ButtonLink>
  if (place.key === 'storage' && row)
    return (
      <ButtonLink
        wrap
        {...paths.storage(cluster, row.node, storageId, node === undefined || leadsToUsage ? undefined : 'content')}
      >
        {open(storageId)}
      </ButtonLink>
    )
  if ((place.key === 'nodes' || leadsToUsage) && nodes.some(({ name }) => name === subject.id))
    return (
      <ButtonLink
        wrap
        {...paths.node(cluster, subject.id, traitsOf(runbook).tab === 'network' ? 'network' : undefined)}
      >
        {open(subject.id)}
      </ButtonLink>
    )
  return <ButtonLink {...place.link}>{t('run:goTo', { place: t(`shell:${place.key}`) })}</ButtonLink>
}
