import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import {
  TextAreaField,
  Button,
  ButtonLink,
  CheckField,
  RadioField,
  Dialog,
  FilterBar,
  IconButton,
  Menu,
  FilterSelect,
  SearchBox,
  Segmented,
  SelectField,
  Sheet,
  SwitchField,
  Tabs,
  TextField,
  Tooltip,
} from '../../ui/index.ts'
import { KitSection, galleryRowClass } from './KitSection.tsx'

export function ButtonExamples() {
  const t = useT()
  return (
    <KitSection name="Button, ButtonLink, IconButton">
      <div className={galleryRowClass}>
        <Button variant="primary">{t('again')}</Button>
        <Button icon="restart">{t('again')}</Button>
        <Button variant="danger">{t('again')}</Button>
        <Button variant="quiet">{t('again')}</Button>
        <Button size="small">{t('again')}</Button>
        <ButtonLink to="/about">{t('shell:about')}</ButtonLink>
        <IconButton icon="x" label={t('guests:clear')} />
        <Button busy>{t('again')}</Button>
      </div>
      <Button off={t('guests:noneWhy')}>{t('again')}</Button>
    </KitSection>
  )
}

export function FieldExamples() {
  const t = useT()
  const [view, setView] = useState('map')
  const [searchText, setSearchText] = useState('')
  return (
    <KitSection name="TextField, SelectField, TextAreaField, CheckField, RadioField, SwitchField, Segmented, FilterBar">
      <div className="grid gap-4 sm:grid-cols-2">
        <TextField label={t('guests:name')} defaultValue="jellyfin" hint={t('guests:placeholder')} />
        <TextField label={t('overview:memory')} defaultValue="8" unit="GiB" mono />
        <TextField label={t('guests:id')} defaultValue="1O3" error={t('guests:noneFits')} />
        <SelectField label={t('overview:node')}>
          <option>alder</option>
          <option>birch</option>
        </SelectField>
      </div>
      <TextAreaField label={t('guests:tags')} rows={2} />
      <div className={galleryRowClass}>
        <CheckField label={t('guests:state-running')} defaultChecked />
        <RadioField label={t('disks:type-zfspool')} defaultChecked />
        <SwitchField label={t('guests:state-running')} defaultChecked />
        <SwitchField label={t('guests:state-stopped')} />
      </div>
      <div>
        <Segmented
          label={t('overview:mapSwitch')}
          value={view}
          onChange={setView}
          options={[
            { value: 'map', label: t('overview:mapMap') },
            { value: 'table', label: t('overview:mapTable') },
          ]}
        />
      </div>
      <FilterBar>
        <SearchBox
          searchText={searchText}
          onSearch={setSearchText}
          placeholder={t('guests:placeholder')}
          label={t('guests:searchLabel')}
        />
        <FilterSelect
          label={t('guests:groupBy')}
          value="node"
          options={[{ value: 'node', label: t('guests:key-node') }]}
          onPick={() => undefined}
        />
      </FilterBar>
    </KitSection>
  )
}

export function OverlayExamples() {
  const t = useT()
  const [open, setOpen] = useState<'dialog' | 'sheet' | null>(null)
  const [tab, setTab] = useState('node')
  const close = () => setOpen(null)
  const content = (
    <Button variant="primary" onClick={close}>
      {t('guests:clear')}
    </Button>
  )
  return (
    <KitSection name="Dialog, Sheet, Menu, Tooltip, Tabs">
      <div className={galleryRowClass}>
        <Button onClick={() => setOpen('dialog')}>Dialog</Button>
        <Button onClick={() => setOpen('sheet')}>Sheet</Button>
        <Menu
          label={t('more')}
          groups={() => [
            { items: [{ icon: 'restart', label: t('again'), onChoose: close }] },
            { label: t('overview:node'), items: [{ label: 'alder', off: t('guests:state-unknown'), onChoose: close }] },
          ]}
        />
        <Tooltip text={t('guests:noneWhy')}>
          <button type="button" className="link tap">
            Tooltip
          </button>
        </Tooltip>
      </div>
      <Dialog open={open === 'dialog'} onClose={close} title={t('guests:title')} lead={t('guests:noneWhy')}>
        {content}
      </Dialog>
      <Sheet open={open === 'sheet'} onClose={close} title={t('guests:title')} lead={t('guests:noneWhy')}>
        {content}
      </Sheet>
      <Tabs
        label={t('guests:groupBy')}
        value={tab}
        onChange={setTab}
        tabs={[
          { value: 'node', label: t('nodes:title'), content: 'alder' },
          { value: 'tag', label: t('guests:title'), content: 'smart-home' },
        ]}
      />
    </KitSection>
  )
}
