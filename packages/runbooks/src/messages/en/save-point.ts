/** Snapshots of several guests for one moment. */
export const savePointTexts = {
  'savepoint.form': 'Save point',
  'savepoint.label': 'Name',
  'savepoint.label-why': 'What comes next, such as “before the new router”',
  'savepoint.label-rule': 'Enter a name on one line, with a length of at most {{max}}',
  'savepoint.label-empty': 'Enter a name',
  'savepoint.guests': 'Guests',
  'savepoint.hours': 'Additional hours',
  'savepoint.hours-why': 'Moves the removal to another time of day, such as the night. The plan shows when.',
  'savepoint.days': 'Keep for days',
  'savepoint.days-why': 'Then Steward removes its snapshots',
  'savepoint.title': 'Save point: {{label}}',
  'savepoint.title-return': 'Bring back “{{label}}”',
  'savepoint.title-remove-some': 'Remove save point “{{label}}” from some guests ({{some}} of {{all}})',
  'savepoint.title-remove': 'Remove save point “{{label}}”',
  'savepoint.bring-back': 'Bring back',
  'savepoint.remove': 'Remove save point',
  'savepoint.able_one': 'Snapshot of {{count}} guest, without memory',
  'savepoint.able_other': 'Snapshots of {{count}} guests at the same time, without memory',
  'savepoint.none-able': 'None of these guests can have a snapshot now',
  'savepoint.costs': 'Data that changes from now on uses more space until the save point is removed',
  'savepoint.full':
    'Storage {{storage}} has only {{free}} % free. A snapshot could fill it, so at least {{least}} % are needed.',
  'savepoint.fits': 'Storage {{storage}}: the snapshots take {{most}} at most, {{free}} is free',
  'savepoint.may-fill':
    'Storage {{storage}} has {{free}} free. The snapshots take up to {{most}} if the guests rewrite their disks.',
  'savepoint.networks': 'The network settings of {{nodes}} are noted too',
  'savepoint.network-changed':
    'The network of {{node}} has changed since then: {{names}}. Put it back first if the guests need it.',
  'savepoint.expires': 'Removed automatically on {{moment}}. You stay signed in for that change only.',
  'savepoint.room-unknown': 'Free space of storage {{storage}} could not be checked',
  'savepoint.metadata-full':
    'The thin pool of storage {{storage}} has only {{free}} % of its metadata free. A snapshot could fill it, so at least {{least}} % are needed.',
  'savepoint.metadata-unknown': 'Metadata of the thin pool of storage {{storage}} could not be checked',
  'savepoint.foreign': 'Snapshot {{snapshot}} was not taken by Steward and is kept',
  'savepoint.unfinished': 'The snapshot is incomplete',
  'savepoint.self': 'This is Steward’s own guest. A rollback would erase Steward’s later history and settings.',
  'savepoint.self-skipped':
    'Steward runs in this guest, so “Bring back” skips it. Its snapshot can be rolled back in PVE.',
  'savepoint.none-there': 'None of these guests can be changed: their snapshots were removed, or a check failed',
  'savepoint.removed-from_one': 'Will be removed from {{count}} guest. Other snapshots are kept.',
  'savepoint.removed-from_other': 'Will be removed from {{count}} guests. Other snapshots are kept.',
  'savepoint.returns_one': '{{count}} guest returns to the save point',
  'savepoint.returns_other': '{{count}} guests return to the save point',
  'savepoint.restarts': 'Running now: stopped for the rollback and started again',
  'savepoint.starts': 'Was running at the save point, and will be started',
  'savepoint.newer-removed':
    'Later save points are removed, because the storage can only roll back to the newest: {{snapshots}}',
  'savepoint.settings-return': 'Changed since then, and will be set back: {{settings}}',
  'savepoint.return-costs':
    'Everything that these guests have written since {{moment}} is lost. Their notes stay as they are.',
  'savepoint.removal-pauses':
    'The automatic removal pauses these VMs too. “Additional hours” moves it to a better time of day.',
  'savepoint.lost': 'The save point “{{label}}” is lost for this guest',
} as const
