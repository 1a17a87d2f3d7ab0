import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { ButtonLink, StatusLabel, WithRunStrings } from '../../ui/index.ts'
import { TestButton, TestResultLabel, useRestoreTests } from '../restore-tests/index.ts'
import type { Progress } from './use-progress.ts'

export const TestStep = (progress: Progress) => (
  <WithRunStrings>
    <Content {...progress} />
  </WithRunStrings>
)

function Content({ guest, backup }: Progress) {
  const t = useT()
  const cluster = useClusterId()
  const { data, testsOf } = useRestoreTests()
  if (!guest || !backup) return null
  if (data?.running?.vmid === guest.vmid) return <StatusLabel mark="busy">{t('restoreTests:running')}</StatusLabel>
  const [test] = testsOf(guest.vmid)
  return (
    <>
      {test && <TestResultLabel test={test} />}
      <p className="text-ink-2">{test ? translateRunMessage(t, test.says) : t('firstBackup:testWhy')}</p>
      <p>
        {test?.result === 'proven' ? (
          <ButtonLink icon="calendar" {...paths.scheduleForm(cluster, { action: 'restore-test' })}>
            {t('restoreTests:schedule')}
          </ButtonLink>
        ) : (
          <TestButton guest={guest} volume={backup.volid} variant="primary" />
        )}
      </p>
    </>
  )
}
