import { absoluteUrlOf } from '../../../api/index.ts'
import { type RootCertificate, rootFilePath } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { buttonClass, CodeLine, Step, Steps } from '../../../ui/index.ts'
import type { OperatingSystem } from './systems.ts'

/** The installation steps for one operating system, using the labels of its own menus. */
export function InstallSteps({ system, root }: { system: OperatingSystem; root: RootCertificate }) {
  const t = useT()
  const { id, file, steps } = system
  const command = id === 'pve' ? { step: 'pve-1', text: root.command } : system.command
  return (
    <Steps label={t(`certificate:system-${id}`)}>
      {steps.map((step, at) => (
        <Step key={step} number={at + 1} title={t(`certificate:${step}`, { name: root.name })}>
          {at === 0 && file && (
            <p className="pt-2">
              <a className={buttonClass({ variant: 'primary' })} href={absoluteUrlOf(rootFilePath(file))}>
                {t('certificate:download')}
              </a>
            </p>
          )}
          {command?.step === step && <CodeLine command={command.text} />}
        </Step>
      ))}
    </Steps>
  )
}
