export const webPage = {
  add: 'Add link',
  edit: 'Edit web page',
  confirm: 'Confirm',
  proposed: 'Proposed from the notes or name, not confirmed yet',
  title: 'Web page of {{name}}',
  address: 'Address',
  hint: 'The link is added to the notes in PVE',
  invalid: 'Enter an http or https address without a password, up to 500 characters',
  remove: 'Remove link',
} as const
