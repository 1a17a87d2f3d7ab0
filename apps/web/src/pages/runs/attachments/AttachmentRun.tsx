import type { AttachmentTestResult, RunReply } from '@steward/contracts'
import { FormError, useClusterId, useGuests } from '../../../cluster/index.ts'
import { ServerCheckPath, useServerText } from '../../../diagnosis/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { Button, buttonClass, ButtonLink, CopyButton, sanitizeInlineName } from '../../../ui/index.ts'
import { useRunDecision } from '../Decisions.tsx'
import { useReturnToDiagnosis } from '../result/use-return-to-diagnosis.ts'
import { RunCrumbs } from '../RunCrumbs.tsx'
import { RunDetails } from '../RunDetails.tsx'
import { RunHead } from '../RunHead.tsx'

type Props = { run: RunReply; test: AttachmentTestResult }

/** The result of a share, directory or device is its test, as the same path that a diagnosis shows. */
export function AttachmentRun({ run, test }: Props) {
  useReturnToDiagnosis(run)
  const t = useT()
  const say = useServerText()
  const { cause, path, checks } = test
  const verdict = run.steps.find(({ id }) => id === 'test')?.problem
  const name = sanitizeInlineName(String(verdict?.params?.['name']), 63)
  const headline = cause
    ? {
        head: say(cause.title).includes(name)
          ? say(cause.title)
          : t('run:offWhy', { what: name, reason: say(cause.title) }),
        leads: [`${say(cause.detail)} ${say(cause.remedy)}`],
      }
    : {
        head: translateRunMessage(t, verdict ?? run.title),
        leads: path !== null && run.runbook === 'guest-attach' ? [t('attach:enterPath')] : [],
      }
  return (
    <>
      <RunCrumbs subject={run.subject} isGuestReplaced={run.isGuestReplaced} id={run.id} parent={run.parent} />
      <RunHead run={run} guests={[]} headline={headline} actions={<Actions run={run} test={test} />} />
      <div className="border-t-2 border-ink pt-4 pb-6">
        <ServerCheckPath checks={checks} />
      </div>
      <RunDetails run={run} />
    </>
  )
}

function Actions({ run, test: { cause, path, checks } }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { busy, error, run: decide } = useRunDecision(run)
  const guest = useGuests().rows.find(({ id }) => id === run.subject.id)
  const { retry, giveUp, undo } = run.may
  const canRead = checks.some(({ id, state }) => id === 'read' && state === 'ok')
  return (
    <div className="flex flex-wrap items-center gap-2 sm:justify-end">
      {retry && (
        <Button variant="primary" busy={busy} onClick={() => decide('retry')}>
          {t('attach:testAgain')}
        </Button>
      )}
      {giveUp && (
        <Button busy={busy} onClick={() => decide('give-up')}>
          {t(canRead ? 'attach:keepReadOnly' : 'attach:keep')}
        </Button>
      )}
      {!cause && guest?.webPage && (
        <a
          href={guest.webPage}
          target="_blank"
          rel="noopener noreferrer"
          className={buttonClass({ variant: 'primary' })}
        >
          {t('diagnose:openPage')}
        </a>
      )}
      {!cause && path !== null && <CopyButton text={path} label={t('attach:copyPath')} plain />}
      {!giveUp && guest && (
        <ButtonLink wrap {...paths.guest(cluster, guest.id)}>
          {t('run:openSubject', { name: sanitizeInlineName(guest.name ?? guest.id) })}
        </ButtonLink>
      )}
      {undo && (
        <Button busy={busy} onClick={() => decide('undo')}>
          {t('run:undo')}
        </Button>
      )}
      <FormError error={error} />
    </div>
  )
}
