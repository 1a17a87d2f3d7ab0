import type { DataRollback, LostSecret, OwnData } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { api, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { Button, StatusListItem, StatusList, UntrustedText, Section } from '../../../ui/index.ts'

export function RollbackSection({ rollback: { cause, at, to, devices } }: { rollback: DataRollback }) {
  const { t, locale } = useLocale()
  return (
    <Section label={t('ownData:rollback')} small={formatDateTime(at, locale)} heavy>
      <div className="grid max-w-[68ch] content-start gap-4">
        <p>{t(`ownData:cause-${cause}`)}</p>
        <p>
          {to !== null && `${t('ownData:rollbackTo', { time: formatDateTime(to, locale) })} `}
          {t('ownData:rollbackCheck')}
        </p>
        {devices.length > 0 && (
          <StatusList>
            {devices.map((name, index) => (
              <StatusListItem key={index} mark="notice">
                <UntrustedText text={name} max={80} /> ·{' '}
                <Link className="link" {...paths.boards()}>
                  {t('ownData:pairAgain')}
                </Link>
              </StatusListItem>
            ))}
          </StatusList>
        )}
        <Dismiss notice="rollback" />
      </div>
    </Section>
  )
}

export function PausedEmbedsSection({ embeds }: { embeds: OwnData['pausedEmbeds'] }) {
  const t = useT()
  const decide = useSubmit(async (decision: Promise<unknown>) => {
    await decision
    await invalidate('readOwnData', 'listEmbeds')
  })
  return (
    <Section label={t('ownData:embeds')} heavy>
      <div className="grid max-w-[68ch] content-start gap-4">
        <p>{t('ownData:embedsWhy')}</p>
        {embeds.map(({ id: embed, board, name }) => (
          <div key={embed} role="group" aria-label={name} className="flex flex-wrap items-center gap-2">
            <Link className="link mr-auto" {...paths.board(board)}>
              <UntrustedText text={name} max={60} />
            </Link>
            <Button onClick={() => decide.run(api.confirmEmbed({ params: { board, embed } }))}>
              {t('ownData:embedConfirm')}
            </Button>
            <Button onClick={() => decide.run(api.removeEmbed({ params: { board, embed } }))}>
              {t('ownData:embedRemove')}
            </Button>
          </div>
        ))}
        <FormError error={decide.error} />
      </div>
    </Section>
  )
}

function placeOf({ kind, id }: LostSecret) {
  switch (kind) {
    case 'token':
      return paths.fixConnection(id, 'reading')
    case 'board':
      return paths.board(id)
    case 'ssh':
      return paths.nodeShell(id)
    case 'target':
      return paths.notificationTarget(id)
    case 'pve':
      return paths.notifications()
    case 'backup':
      return paths.ownBackup()
  }
}

export function LostSecretsSection({ secrets }: { secrets: readonly LostSecret[] }) {
  const t = useT()
  return (
    <Section label={t('ownData:lost')} heavy>
      <div className="grid max-w-[68ch] content-start gap-4">
        <p>{t('ownData:lostWhy')}</p>
        <StatusList>
          {secrets.map((secret) => (
            <StatusListItem key={`${secret.kind}/${secret.id}`} mark="warn" small={t(`ownData:effect-${secret.kind}`)}>
              <Link className="link" {...placeOf(secret)}>
                {t(`ownData:lost-${secret.kind}`)}
              </Link>{' '}
              {secret.name !== '' && <UntrustedText text={secret.name} max={80} />}
            </StatusListItem>
          ))}
        </StatusList>
        <Dismiss notice="lost-secrets" />
      </div>
    </Section>
  )
}

function Dismiss({ notice }: { notice: 'rollback' | 'lost-secrets' }) {
  const t = useT()
  const dismiss = useSubmit(async () => {
    await api.dismissDataNotice({ params: { notice } })
    await invalidate('readOwnData', 'readSession')
  })
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button busy={dismiss.busy} onClick={() => dismiss.run()}>
        {t('ownData:dismiss')}
      </Button>
      <FormError error={dismiss.error} />
    </div>
  )
}
