/** Menus whose items are a group of the command table. The table is lazy-loaded after the first paint. */

import { useEffect, useState } from 'react';
import { reconfigAllowedAt } from '../../../view/index.ts';
import { Menu, type MenuItem, type MenuProps } from '../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage, useTimedFrame } from '../../core/hooks.ts';
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { type MenuId, type MenuItemsOf, useSlots } from '../../core/slots.ts';

export function CommandMenu({
  menu,
  ...props
}: { readonly menu: MenuId } & Omit<MenuProps, 'name' | 'choices' | 'onOpen' | 'onClose'>) {
  const itemsOf = useCommandItems();
  // The items are read from the stores only while the menu is open.
  const [isOpen, setOpen] = useState(false);
  // Time alone can make etcd accept a new member, which changes the items' notes.
  useTimedFrame((frame) => (isOpen ? reconfigAllowedAt(frame, { type: 'add' }) : undefined));
  return (
    <Menu
      {...props}
      name={menu}
      choices={isOpen ? itemsOf(menu) : []}
      onOpen={() => setOpen(true)}
      onClose={() => setOpen(false)}
    />
  );
}

/** Returns a function that lists a group's items, optionally under a heading. It lists none until the table has loaded. */
export function useCommandItems(): (menu: MenuId, heading?: string) => readonly MenuItem[] {
  const app = useApp();
  const messages = useMessages();
  const language = useLanguage();
  const { loadMenus } = useSlots();
  const [table, setTable] = useState<{ readonly menuItemsOf: MenuItemsOf }>();
  useEffect(() => {
    // The build reports a chunk that fails to load.
    void afterFirstPaint()
      .then(loadMenus)
      .then(setTable, () => undefined);
  }, [loadMenus]);
  return (menu, heading) =>
    (table?.menuItemsOf(menu, { app, language, messages }) ?? []).map((item, i) =>
      i === 0 && heading ? { ...item, heading } : item,
    );
}
