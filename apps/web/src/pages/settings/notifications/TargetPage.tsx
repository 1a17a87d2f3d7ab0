import type { NotificationTarget } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router'
import { Fragment } from 'react'
import { api, invalidate, apiQuery } from '../../../api/index.ts'
import { QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { cleanText, Crumbs, PageHead, Section } from '../../../ui/index.ts'
import { ConfirmDialog } from '../ConfirmDialog.tsx'
import { TargetForm } from './TargetForm.tsx'

const route = getRouteApi('/inside/settings/notifications/$target')

/** The page of one notification target, or of a new one. */
export function TargetPage() {
  const t = useT()
  const { target: id } = route.useParams()
  const query = useQuery(apiQuery('listTargets'))
  const target = query.data?.find((other) => other.id === id)
  const isThere = id === 'new' || target !== undefined
  return (
    <>
      <Crumbs label={t('notifications:title')}>
        <Link {...paths.notifications()}>{t('notifications:title')}</Link>
      </Crumbs>
      <PageHead
        title={target ? cleanText(target.name, 60).plain : t(isThere ? 'notifications:newTitle' : 'notifications:gone')}
      />
      <QueryBoundary query={query} rows={6} keepsContent>
        {() =>
          isThere && (
            // Input for one target must not stay in the form of another.
            <Fragment key={id}>
              <TargetForm target={target ?? null} />
              {target && (
                <Section label={t('notifications:remove')}>
                  <RemoveTarget target={target} />
                </Section>
              )}
            </Fragment>
          )
        }
      </QueryBoundary>
    </>
  )
}

function RemoveTarget({ target: { id, name } }: { target: NotificationTarget }) {
  const t = useT()
  const navigate = useNavigate()
  return (
    <ConfirmDialog
      label={t('notifications:remove')}
      title={t('notifications:removeAsk', { name: cleanText(name, 60).plain })}
      lead={t('notifications:removeLead')}
      act={async () => {
        await api.removeTarget({ params: { target: id } })
        await navigate(paths.notifications())
        await invalidate('listTargets', 'listNotifications')
      }}
    />
  )
}
