import { type NightlyBackup, nightlyCopiesKept, type OwnData } from '@steward/contracts'
import { api, invalidate, apiQuery, queryClient, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { formatClock, formatDateTime, formatSize } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { Button, Disclosure, KeyValues, Notice, UntrustedText, Section, StatusLabel } from '../../../ui/index.ts'
import { PasswordForm } from './PasswordForm.tsx'

async function show(reply: Promise<OwnData>) {
  queryClient.setQueryData(apiQuery('readOwnData').queryKey, await reply)
  await invalidate('readSession')
}

const setPassword = (password: string | null) => show(api.saveNightlyBackup({ body: { password } }))

export function NightlySection({ nightly }: { nightly: NightlyBackup }) {
  const t = useT()
  const { isOn, isComplete, folder, isOnDataDisk, copies, failure } = nightly
  const retry = useSubmit(() => show(api.runNightlyBackup()))
  const disable = useSubmit(() => setPassword(null))
  const form = (
    <>
      <Notice tone="warn">{t('ownData:keepPassword')}</Notice>
      <p className="max-w-[68ch] text-sm text-ink-2">{t('ownData:onlyRoot')}</p>
      <PasswordForm
        label={t('ownData:nightlyPassword')}
        action={t(isOn ? 'ownData:change' : 'ownData:enable')}
        isRepeated
        onSubmit={setPassword}
      />
    </>
  )
  const files = copies.map(({ name, bytes }) => (
    <span key={name} className="block">
      <UntrustedText text={name} mono /> · {formatSize(bytes)}
    </span>
  ))
  return (
    <Section
      label={t('ownData:nightly')}
      small={t('ownData:nightlySmall', { time: formatClock(nightly.dueAt), kept: nightlyCopiesKept })}
      heavy
    >
      <div className="grid content-start gap-4">
        <KeyValues
          rows={[
            { label: t('ownData:result'), value: <LastResult nightly={nightly} /> },
            { label: t('ownData:folder'), value: <UntrustedText text={folder} max={300} mono /> },
            ...(copies.length > 0 ? [{ label: t('ownData:copies'), value: files }] : []),
          ]}
        />
        <Notice>{t(isOnDataDisk ? 'ownData:sameDisk' : 'ownData:folderHint')}</Notice>
        {isOn ? (
          <>
            {!isComplete && <Notice tone="warn">{t('ownData:incomplete')}</Notice>}
            <Disclosure summary={t('ownData:change')}>
              <p className="max-w-[68ch] text-sm text-ink-2">{t('ownData:changeNote')}</p>
              {form}
            </Disclosure>
            <div className="flex flex-wrap items-center gap-2">
              {failure && (
                <Button icon="restart" busy={retry.busy} onClick={() => retry.run()}>
                  {t('again')}
                </Button>
              )}
              <Button busy={disable.busy} onClick={() => disable.run()}>
                {t('ownData:disable')}
              </Button>
              <FormError error={retry.error ?? disable.error} />
            </div>
          </>
        ) : (
          form
        )}
      </div>
    </Section>
  )
}

function LastResult({ nightly: { isOn, copies, failure } }: { nightly: NightlyBackup }) {
  const { t, locale } = useLocale()
  const [newest] = copies
  if (!isOn) return <StatusLabel mark="off">{t('ownData:off')}</StatusLabel>
  if (failure)
    return (
      <span className="grid gap-1" role="alert">
        <StatusLabel mark="warn" tone="warn" wrap>
          {t('ownData:failed', {
            time: formatDateTime(failure.at, locale),
            cause: t(`ownData:problem-${failure.problem}`),
          })}
        </StatusLabel>
        <UntrustedText text={failure.message} max={600} mono />
      </span>
    )
  return (
    <StatusLabel mark={newest ? 'ok' : 'unknown'} wrap>
      {newest ? t('ownData:verified', { time: formatDateTime(newest.at, locale) }) : t('ownData:noCopy')}
    </StatusLabel>
  )
}
