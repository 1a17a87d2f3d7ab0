import { useT } from '../../messages/index.ts'
import {
  Button,
  CallLine,
  Card,
  CodeBlock,
  CodeLine,
  Disclosure,
  Entries,
  Entry,
  PveErrorNotice,
  Forbidden,
  Notice,
  StatusListItem,
  StatusList,
  Section,
  StatusLabel,
  Step,
  Steps,
} from '../../ui/index.ts'
import { KitSection } from './KitSection.tsx'

export function NoticeExamples() {
  const t = useT()
  return (
    <KitSection name="Notice, Card, Forbidden, Failed, CodeLine, CallLine, CodeBlock, Disclosure, Section">
      <Notice>{t('guests:noneWhy')}</Notice>
      <Notice tone="warn">{t('guests:noneWhy')}</Notice>
      <Notice tone="critical">{t('guests:noneWhy')}</Notice>
      <Card variant="next">{t('findings:next')}</Card>
      <Forbidden commands={['pveum acl modify / --users mia@pve --roles PVEAuditor']} />
      <PveErrorNotice call="GET /nodes/alder/status" said="500 got timeout" />
      <CodeLine command="qm unlock 103" />
      <CallLine method="PUT" path="/nodes/alder/qemu/103/config" parameters={['cores=4', 'delete=tags']} />
      <CodeBlock label="interfaces" text={'auto vmbr0\niface vmbr0 inet static'} />
      <Disclosure summary={t('findings:next')}>{t('guests:noneWhy')}</Disclosure>
      <Section label={t('guests:title')} small={t('overview:running')}>
        {t('guests:noneWhy')}
      </Section>
    </KitSection>
  )
}

export function StepExamples() {
  const t = useT()
  return (
    <KitSection name="Entries, Points, Steps">
      <StatusList>
        <StatusListItem mark="ok">{t('guests:noneWhy')}</StatusListItem>
        <StatusListItem mark="critical" small={t('guests:noneWhy')}>
          {t('guests:noneWhy')}
        </StatusListItem>
      </StatusList>
      <Entries>
        <Entry aside={<Button>{t('save')}</Button>}>{t('guests:noneWhy')}</Entry>
        <Entry
          aside={<StatusLabel mark="off">{t('guests:state-unknown')}</StatusLabel>}
          below={<CodeLine command="pvecm status" />}
        >
          {t('guests:noneWhy')}
        </Entry>
      </Entries>
      <Steps>
        {(['done', 'now', 'stop', 'wait', 'late'] as const).map((variant, index) => (
          <Step
            key={variant}
            number={index + 1}
            variant={variant}
            title={variant}
            aside={<StatusLabel mark="ok">12:04:10</StatusLabel>}
          >
            <p className="text-ink-2">{t('guests:noneWhy')}</p>
          </Step>
        ))}
      </Steps>
    </KitSection>
  )
}
