import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { api, apiQuery, invalidate, useIsClusterAdmin, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, KeyValues, Notice, sanitizeInlineName, Section, StatusLabel } from '../../ui/index.ts'
import { RenewOwnAccess } from '../reinstalled/index.ts'

function useSavedSettings(node: string) {
  const cluster = useClusterId()
  const enabled = useIsClusterAdmin(cluster)
  return useQuery({ ...apiQuery('listSavedSettings', { params: { cluster, node } }), enabled, refetchInterval: 60_000 })
    .data
}

export function SavedAt({ node }: { node: string }) {
  const { t, locale } = useLocale()
  const status = useSavedSettings(node)
  if (!status) return '?'
  if (!status.isPossible) return t('reinstalled:needsToken')
  const never = t(status.failure ? 'reinstalled:notSaved' : 'reinstalled:notYet')
  const text = status.savedAt === null ? never : formatDateTime(status.savedAt, locale)
  return status.failure || status.withoutReport?.lastAt === null ? (
    <StatusLabel mark="warn" tone="warn">
      {text}
    </StatusLabel>
  ) : (
    text
  )
}

export function SavedSettingsSection({ node }: { node: string }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const status = useSavedSettings(node)
  const save = useSubmit(async () => {
    await api.saveNodeSettings({ params: { cluster, node } })
    await invalidate('listSavedSettings')
  })
  if (!status) return null
  const { failure, copies, isPossible, sshAccess, withoutReport } = status
  const former = copies.find(({ installation }) => installation !== status.installation)
  return (
    <>
      <Section label={t('reinstalled:savedTitle')}>
        <div className="grid gap-3">
          <p className="text-sm text-ink-2">{t('reinstalled:savedLead')}</p>
          <KeyValues
            rows={[
              {
                label: t('reinstalled:saved'),
                value: (
                  <span role="status">
                    <SavedAt node={node} />
                  </span>
                ),
              },
              ...(former ? [{ label: t('reinstalled:former'), value: formatDateTime(former.savedAt, locale) }] : []),
            ]}
          />
          {failure && (
            <Notice tone="warn">
              {t(`reinstalled:failure-${failure.reason}`, { detail: sanitizeInlineName(failure.detail, 200) })}
            </Notice>
          )}
          {withoutReport && (
            <Notice tone="warn">
              {withoutReport.lastAt === null
                ? t('reinstalled:noReport')
                : t('reinstalled:oldReport', { time: formatDateTime(withoutReport.lastAt, locale) })}
            </Notice>
          )}
          {sshAccess !== 'proven' && (
            <p className="text-sm text-ink-2">
              {t(sshAccess === 'outdated' ? 'reinstalled:filesOutdated' : 'reinstalled:filesNeedSsh')}{' '}
              <Link {...paths.nodeShell(cluster)} className="link">
                {t('guestUpdates:sshLink')}
              </Link>
            </p>
          )}
          <FormError error={save.error} />
          {isPossible && (
            <div>
              <Button size="small" busy={save.busy} onClick={() => save.run()}>
                {t('reinstalled:saveNow')}
              </Button>
            </div>
          )}
        </div>
      </Section>
      {former && <RenewOwnAccess node={node} />}
    </>
  )
}
