import { pveTabSuffix, useActionContext } from '../../actions/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { tabsOfCluster } from '../../routes/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, FoldedSection, Loading, PageTabs, WithRunStrings } from '../../ui/index.ts'
import { ResourceHead, ResourceLists } from '../resources/index.ts'
import { AccessQuestion } from './AccessQuestion.tsx'

export const UsersPage = () => (
  <WithRunStrings fallback={<Loading rows={6} />}>
    <Page />
  </WithRunStrings>
)

function Page() {
  const t = useT()
  const editor = useOpenEditor()
  const share = translateRunMessage(t, { key: 'share.form' })
  const mayShare = useOfferedRunbooks().has('guest-share')
  const datacenter = useActionContext()?.pvePage('', 'root')
  return (
    <>
      <ResourceHead
        kind="user"
        page={t('cluster:title')}
        aside={
          mayShare && (
            <Button data-edit="share" onClick={() => editor.setOpen('share')}>
              {share}
            </Button>
          )
        }
      />
      <PageTabs tabs={tabsOfCluster(t, useClusterId())} current="users" />
      {editor.open && (
        <InlineRun title={share} runbook="guest-share" label={t('actions:share')} onClose={editor.close} />
      )}
      <div className="*:border-t-0">
        <FoldedSection label={t('users:why')}>
          <AccessQuestion />
        </FoldedSection>
      </div>
      <ResourceLists page="cluster/users" />
      <p className="border-t border-line pt-4 text-sm text-ink-3">
        {t('users:realms')}{' '}
        {datacenter && 'url' in datacenter && (
          <a
            href={`${datacenter.url}${pveTabSuffix('root', 'domains')}`}
            target="_blank"
            rel="noreferrer"
            className="link"
          >
            {t('actions:open-pve')}
          </a>
        )}
      </p>
    </>
  )
}
