/** A menu whose items are a group of the command table. The table is lazy-loaded after the first paint. */

import { useEffect, useState } from 'react';
import { reconfigAllowedAt } from '../../../view/index.ts';
import { Menu, type MenuProps } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrameValue, useLanguage } from '../../core/hooks.ts';
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { type MenuId, type MenuItemsOf, useSlots } from '../../core/slots.ts';

export function CommandMenu({ menu, ...props }: { readonly menu: MenuId } & Omit<MenuProps, 'choices' | 'onOpen' | 'onClose'>) {
  const app = useApp();
  const messages = useMessages();
  const language = useLanguage();
  const { loadMenus } = useSlots();
  const [table, setTable] = useState<{ readonly menuItemsOf: MenuItemsOf }>();
  // The items are read from the stores only while the menu is open.
  const [isOpen, setOpen] = useState(false);
  // Time alone can make etcd accept a new member, which changes the items' notes.
  useFrameValue((frame) => (isOpen ? reconfigAllowedAt(frame, { type: 'add' }) : undefined));
  useEffect(() => {
    // A failure is reported when the user opens the menu.
    void afterFirstPaint()
      .then(loadMenus)
      .then(setTable, () => undefined);
  }, [loadMenus]);

  function onOpen(): void {
    setOpen(true);
    if (table === undefined) loadMenus().then(setTable, app.actions.reportChunkError);
  }

  const choices = table === undefined || !isOpen ? [] : table.menuItemsOf(menu, { app, language, messages });
  return <Menu {...props} choices={choices} onOpen={onOpen} onClose={() => setOpen(false)} />;
}
