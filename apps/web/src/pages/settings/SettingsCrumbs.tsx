import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Crumbs, Icon } from '../../ui/index.ts'

/** The breadcrumbs of a page below Settings. */
export function SettingsCrumbs({ children }: { children?: ReactNode }) {
  const t = useT()
  return (
    <Crumbs label={t('settings:title')}>
      <Link {...paths.settings()}>{t('settings:title')}</Link>
      {children !== undefined && (
        <>
          <Icon name="right" size={12} />
          {children}
        </>
      )}
    </Crumbs>
  )
}
